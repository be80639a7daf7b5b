import './system'

// A planned change of one deployment. Its `node` lines declare machines that only exist for this change, and its `domain`
// lines put those into domains.
Change: 'change' name=ID ('of' deployment=ID ('.' role=ID)? (path=PathStep)?)? ('under' faults=ID (faultsPath=PathStep)?)? '{' lines+=ChangeLine* '}';

ChangeLine: NodeGroup | Domain | ChangeMembers | ChangeStep;
ChangeMembers: kind=('goal'|'down') nodes=Expression;
// `add` takes a Postfix, because `as learner` would otherwise be a cast.
ChangeStep: (
    kind='add' (group=NodeGroup | nodes=Postfix) ('as' joinsAs=('voter'|'learner'))?
  | kind=('promote'|'remove'|'restart') nodes=Expression
  | kind='move' nodes=Expression 'to' target=Expression
  | kind='upgrade' nodes=Expression 'to' version=STRING
  | kind='set' setting=ID '=' value=Expression ('on' nodes=Expression)?
) (acceptance=StepAcceptance)?;
StepAcceptance: 'accept' outcomes+=OutcomeUse (',' outcomes+=OutcomeUse)* 'because' reason=STRING;

// A kind of step that a product allows, with the instructions for an operator.
AllowedStep: 'step' kind=AnyWord ('of' role=ID)? 'with' attributes=Attributes;
