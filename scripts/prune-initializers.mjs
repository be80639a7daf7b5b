// In a bundle with dynamic imports, esbuild wraps each module in an initializer that starts by calling those of its imports:
// `a=k(()=>{"use strict";b();c();…`. Many of these calls repeat what an earlier one has done, and their names compress badly.

/** esbuild's `__esm`, which runs a function once and then forgets it. */
const onceHelper = /([\w$]+)=\(([\w$]+),[\w$,]+\)=>\(\)=>.{0,60}?\2\(\2=0\)/;
const wrapper = /(?<![\w$.])(([\w$]+)=([\w$]+)\(\(\)=>\{(?:"use strict";)?)((?:[\w$]+\(\)(?:;|(?=\})))+)?/g;

/** Removes each call of an initializer that an earlier call in the same list is certain to have completed. The modules start in the same order. */
export function pruneInitializers(script) {
  const helper = onceHelper.exec(script)?.[1];
  const wrappers = [...script.matchAll(wrapper)].filter(([, , , called]) => called === helper);
  const names = new Set(wrappers.map(([, , name]) => name));
  // If a name occurs twice, one of the matches is a local variable, so none can be trusted.
  if (names.size < wrappers.length) return script;
  const callsIn = (text = '') => text.match(/[\w$]+/g) ?? [];
  const imports = new Map(wrappers.map(([, , name, , calls]) => [name, callsIn(calls).filter((each) => names.has(each))]));
  const reached = new Map([...names].map((name) => [name, reachableFrom(name, imports)]));
  return script.replace(wrapper, (whole, head, name, called, calls) => {
    if (called !== helper) return whole;
    const done = new Set();
    const kept = callsIn(calls).filter((callee) => {
      if (done.has(callee)) return false;
      const closure = reached.get(callee);
      // A module in a cycle with this one may still be starting, in which case its initializer returns at once.
      if (closure && !closure.has(name)) for (const each of closure) done.add(each);
      return true;
    });
    return head + kept.map((callee) => `${callee}();`).join('');
  });
}

function reachableFrom(name, imports) {
  const found = new Set([name]);
  for (const each of found) for (const next of imports.get(each)) found.add(next);
  return found;
}
