/** The local that holds the member in the value of a `ShowCode`. No name in the source can hide it. */
export const shownMember = 'shown member';
