/// Re-exports the satellite protocol from the folder `satellite`. Begin with `satellite/satellite`, then read `satellite/parent`.

export use satellite/satellite: Place, Saying, Processes, Hello, Welcome, Taken, Down, Roster, Mark, Release, Up, Lost,
  Attached, Detached, QuorumForwarded, Reached, Missed, earlier, asDelivered, Satellite, Adopted, Orphaned, changed
export use satellite/parent: Session, Parent
export use satellite/words: Whose, Known, Report, Word, Tell, Told, unknown
export use satellite/news: News, Entry, carried, groupOf, weightOf
