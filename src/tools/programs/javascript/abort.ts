/* `EventTarget` and `AbortController`. Node's own would use real timers, and would throw a listener's error on the real event loop. */
import type { Callback } from './event-loop.ts';

class VirtualEvent {
  constructor(readonly type: string) {}
}

class VirtualEventTarget {
  #listeners: readonly { readonly type: string; readonly listener: Callback; readonly once?: boolean }[] = [];

  addEventListener(type: string, listener: Callback, options?: { readonly once?: boolean }): void {
    this.removeEventListener(type, listener);
    this.#listeners = [...this.#listeners, { type, listener, once: options?.once === true }];
  }

  removeEventListener(type: string, listener: Callback): void {
    this.#listeners = this.#listeners.filter((each) => each.type !== type || each.listener !== listener);
  }

  dispatchEvent(event: VirtualEvent): boolean {
    for (const { type, listener, once } of this.#listeners.filter((each) => each.type === event.type)) {
      if (once) this.removeEventListener(type, listener);
      listener.call(this, event);
    }
    return true;
  }
}

export class Signal extends VirtualEventTarget {
  aborted = false;
  reason: unknown;
  onabort: Callback | null = null;

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

function abort(signal: Signal, reason: unknown = new DOMException('This operation was aborted', 'AbortError')): Signal {
  if (signal.aborted) return signal;
  const event = new VirtualEvent('abort');
  Object.assign(signal, { aborted: true, reason });
  signal.onabort?.(event);
  signal.dispatchEvent(event);
  return signal;
}

/** The globals, for a program with this `setTimeout`. */
export function abortGlobals(setTimeout: (run: () => void, delay: number) => unknown): object {
  class AbortSignal extends Signal {
    static abort(reason?: unknown): Signal {
      return abort(new AbortSignal(), reason);
    }

    static timeout(delay: number): Signal {
      const signal = new AbortSignal();
      setTimeout(() => abort(signal, new DOMException('The operation was aborted due to timeout', 'TimeoutError')), delay);
      return signal;
    }

    static any(sources: readonly Signal[]): Signal {
      const signal = new AbortSignal();
      for (const source of sources) {
        if (source.aborted) abort(signal, source.reason);
        else source.addEventListener('abort', () => abort(signal, source.reason));
      }
      return signal;
    }
  }
  class AbortController {
    readonly signal = new AbortSignal();

    abort(reason?: unknown): void {
      abort(this.signal, reason);
    }
  }
  return { AbortSignal, AbortController, DOMException, Event: VirtualEvent, EventTarget: VirtualEventTarget };
}
