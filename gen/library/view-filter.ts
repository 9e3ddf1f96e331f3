// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../groups/view-filter.ts'
export {
  type FilterTransitional,
  type CameAlong,
  FilterTransitionalShape,
  CameAlongShape,
} from '../groups/view-filter-messages.ts'
export { type FilterSend, type Cast, FilterSendShape, CastShape } from '../groups/view-filter-messages.ts'
export { type Cause, CauseShape } from '../groups/view-filter-messages.ts'
export { type Dropped, DroppedShape } from '../groups/view-filter-messages.ts'
export { type EarlyQuorum, type Early, EarlyQuorumShape, EarlyShape } from '../groups/view-filter-messages.ts'
export { type Event, EventShape } from '../groups/view-filter-messages.ts'
export { type Gone, GoneShape } from '../groups/view-filter-messages.ts'
export { type FilterDeliver, type Heard, FilterDeliverShape, HeardShape } from '../groups/view-filter-messages.ts'
export { type ExchangeDecided, type Judged, ExchangeDecidedShape, JudgedShape } from '../groups/view-filter-messages.ts'
export { type LeaveGroup, LeaveGroupShape } from '../groups/view-filter-messages.ts'
export { type NameWinner, type Name, NameWinnerShape, NameShape } from '../groups/view-filter-messages.ts'
export { type Outcome, OutcomeShape } from '../groups/view-filter-messages.ts'
export { type Position, PositionShape } from '../groups/view-filter-messages.ts'
export { type Published, PublishedShape } from '../groups/view-filter-messages.ts'
export { type Quorum, QuorumShape } from '../groups/view-filter-messages.ts'
export { type Reason, ReasonShape } from '../groups/view-filter-messages.ts'
export { type Received, ReceivedShape } from '../groups/view-filter-messages.ts'
export { type Restarted, RestartedShape } from '../groups/view-filter-messages.ts'
export {
  type RejoinWithState,
  type Returns,
  RejoinWithStateShape,
  ReturnsShape,
} from '../groups/view-filter-messages.ts'
export { type RingInstalled, RingInstalledShape } from '../groups/view-filter-messages.ts'
export { type ToGroup, ToGroupShape } from '../groups/view-filter-messages.ts'
export { later } from '../groups/view-filter-messages.ts'
