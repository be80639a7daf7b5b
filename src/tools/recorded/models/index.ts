import { bank, counter } from './amounts.ts';
import type { JepsenModel } from './model.ts';
import { queue, totalQueue } from './queues.ts';
import { casRegister, multiRegister, mutex, register } from './registers.ts';
import { set, setFull } from './sets.ts';
import { listAppend, longFork, rwRegister } from './transactions.ts';

export type { JepsenModel };

export const jepsenModels: readonly JepsenModel[] = [
  register,
  casRegister,
  multiRegister,
  mutex,
  set,
  setFull,
  counter,
  queue,
  totalQueue,
  bank,
  listAppend,
  rwRegister,
  longFork,
];

export function modelNamed(name: string | undefined): JepsenModel | undefined {
  return jepsenModels.find((model) => model.name === name);
}
