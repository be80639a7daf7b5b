/*
 * `dsys/langium`: standard Langium services for the language (docs/reference/cli.md).
 *
 * `createDsysServer` gives those of the language server. In those of `createDsysServices`, Langium parses. The grammar has no cross-references, because what a name means depends on types (`m.term`), so the linker
 * and the validator ask dsys's own checker (`checker.ts`) and attach its answers to Langium's tree by their offsets.
 */

import { inject, type Module } from 'langium';
import {
  createDefaultModule,
  createDefaultSharedModule,
  type DefaultSharedModuleContext,
  type LangiumServices,
  type LangiumSharedServices,
  type PartialLangiumServices,
  type PartialLangiumSharedServices,
} from 'langium/lsp';
import { NodeFileSystem } from 'langium/node';
import { languageModule, sharedLanguageModule } from '../../../language-server/services/language.ts';
import { DsysGrammar } from '../../language/frontend/generated/grammar.ts';
import { DsysDocumentBuilder } from './document-builder.ts';
import { DsysLinker } from './linker.ts';
import { ContextualTokenBuilder, createDsysParser } from './parser.ts';
import { DsysNameProvider, DsysReferenceDescriptions, DsysReferences } from './references.ts';
import { createServer } from './server.ts';
import { registerChecker } from './validator.ts';

export * from '../../language/frontend/generated/ast.ts';

/** Replacements for services of the language server, and further ones. */
export interface DsysServerModules {
  readonly module?: Module<LangiumServices, PartialLangiumServices>;
  readonly sharedModule?: Module<LangiumSharedServices, PartialLangiumSharedServices>;
}

/** Creates the services of dsys's own language server, on the connection that the process's arguments name. `start` makes it listen. */
export function createDsysServer(modules: DsysServerModules = {}): { shared: LangiumSharedServices; Dsys: LangiumServices; start(): void } {
  return createServer(modules);
}

/** Creates the services. Pass `{ connection, ...NodeFileSystem }` for a language server, or `EmptyFileSystem` to read no files. */
export function createDsysServices(context: DefaultSharedModuleContext = NodeFileSystem): {
  shared: LangiumSharedServices;
  Dsys: LangiumServices;
} {
  const shared: LangiumSharedServices = inject(createDefaultSharedModule(context), {
    ...sharedLanguageModule,
    workspace: { DocumentBuilder: (services: LangiumSharedServices) => new DsysDocumentBuilder(services) },
  });
  const linker = (): DsysLinker => Dsys.references.Linker as DsysLinker;
  const own: Module<LangiumServices, PartialLangiumServices & Pick<LangiumServices, 'Grammar' | 'LanguageMetaData'>> = {
    Grammar: DsysGrammar,
    ...languageModule,
    parser: {
      ParserConfig: () => ({ recoveryEnabled: true, nodeLocationTracking: 'full' }),
      TokenBuilder: () => new ContextualTokenBuilder(),
      LangiumParser: createDsysParser,
    },
    references: {
      Linker: (services) => new DsysLinker(services),
      NameProvider: () => new DsysNameProvider(),
      References: (services) => new DsysReferences(services, linker()),
    },
    workspace: { ReferenceDescriptionProvider: (services) => new DsysReferenceDescriptions(services, linker()) },
    // The default one would also rewrite aliases and the library.
    lsp: { RenameProvider: () => undefined },
  };
  const Dsys: LangiumServices = inject(createDefaultModule({ shared }), own);
  shared.ServiceRegistry.register(Dsys);
  registerChecker(Dsys, linker().checker);
  // Without an editor, nobody sends the configuration that the services would wait for.
  if (!context.connection) void shared.workspace.ConfigurationProvider.initialized({});
  return { shared, Dsys };
}
