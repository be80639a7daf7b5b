/** The bugs that an exploration finds, though it can't prove that the correct protocol is free of them. */
export const unproved: Readonly<Record<string, string>> = {
  B2: 'correct replicas of PBFT exchange too many messages',
  M12: 'the sender counts its messages without end',
  P10: 'a proposer that hears nothing tries again with ever greater ballots',
};

/** The bugs that take a second or more: only the soak explores them. */
export const large: ReadonlySet<string> = new Set(['B1', 'B2', 'B10', 'B14', 'M6', 'P2', 'R1', 'R4', 'R5', 'R8', 'R13']);
