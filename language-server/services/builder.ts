import {
  Cancellation,
  DefaultDocumentBuilder,
  type DocumentState,
  delayNextTick,
  interruptAndCheck,
  type LangiumDocument,
  OperationCancelled,
  URI,
} from 'langium';
import type { SharedServices } from './server-services.ts';

/** Checks the changed documents one by one, the open ones first. An edit cancels the rest, and the next build continues with it. */
export class DocumentBuilder extends DefaultDocumentBuilder {
  constructor(private readonly services: SharedServices) {
    super(services);
  }

  /** Documents are always up to date, and providers ask the `Session` for whatever they need. */
  override waitUntil(state: DocumentState, cancelToken?: Cancellation.CancellationToken): Promise<void>;
  override waitUntil(state: DocumentState, uri?: URI, cancelToken?: Cancellation.CancellationToken): Promise<URI>;
  override async waitUntil(_: DocumentState, uri?: URI | Cancellation.CancellationToken): Promise<unknown> {
    return URI.isUri(uri) ? uri : undefined;
  }

  /** The update handler only reports files. */
  protected override async findChangedUris(changed: URI): Promise<URI[]> {
    return [changed];
  }

  protected override async validate(document: LangiumDocument, cancelToken: Cancellation.CancellationToken): Promise<void> {
    const { Publisher: publisher, Uris: uris } = this.services.dsys;
    const uri = uris.ofDocument(document.uri);
    // Input is read first, so that a burst of keystrokes is checked only once.
    await readInput(cancelToken);
    if (await publisher.publishInterim(uri)) await readInput(cancelToken);
    await publisher.check(uri, cancelToken);
    if (cancelToken.isCancellationRequested) throw OperationCancelled;
    await super.validate(document, cancelToken);
  }

  /** A later build skips a validated document, so its diagnostics have to be sent even if this build is cancelled. */
  protected override notifyDocumentPhase(document: LangiumDocument, state: DocumentState): Promise<void> {
    return super.notifyDocumentPhase(document, state, Cancellation.CancellationToken.None);
  }
}

async function readInput(cancelToken: Cancellation.CancellationToken): Promise<void> {
  await delayNextTick();
  await interruptAndCheck(cancelToken);
}
