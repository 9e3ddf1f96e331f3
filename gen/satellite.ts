// Written by `npm run gen` from spec/satellite.mu. Do not edit.

/**
 * Re-exports the satellite protocol from the folder `satellite`. Begin with `satellite/satellite`, then read `satellite/parent`.
 */

export {
  type Place,
  PlaceShape,
  type Saying,
  SayingShape,
  type Hello,
  HelloShape,
  type Welcome,
  WelcomeShape,
  type Taken,
  TakenShape,
  type Down,
  DownShape,
  type Roster,
  RosterShape,
  type Mark,
  MarkShape,
  type Release,
  ReleaseShape,
  type Up,
  UpShape,
  type Lost,
  LostShape,
} from './satellite/satellite.ts'
export {
  type Attached,
  AttachedShape,
  type Detached,
  DetachedShape,
  type QuorumForwarded,
  QuorumForwardedShape,
  type Reached,
  ReachedShape,
  type Missed,
  MissedShape,
  earlier,
  asDelivered,
  Satellite,
  type SatelliteConfig,
  type SatellitePhase,
  type SatelliteState,
} from './satellite/satellite.ts'
export { type Adopted, AdoptedShape, type Orphaned, OrphanedShape, changed } from './satellite/satellite.ts'
export {
  type Session,
  SessionShape,
  Parent,
  type ParentConfig,
  type ParentPhase,
  type ParentState,
} from './satellite/parent.ts'
export {
  type Whose,
  WhoseShape,
  type Known,
  KnownShape,
  type Report,
  ReportShape,
  type Word,
  WordShape,
  type Tell,
  TellShape,
  type Told,
  ToldShape,
  unknown_,
} from './satellite/words.ts'
export { type News, NewsShape, type Entry, EntryShape, carried, groupOf, weightOf } from './satellite/news.ts'
