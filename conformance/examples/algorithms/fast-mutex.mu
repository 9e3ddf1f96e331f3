/// Lamport's fast mutual exclusion (1987), one shared access per step. Memory is shared, so the whole system is one machine.
/// Known: mutual exclusion.

type Line = Start | SetX | TestY | BackOff | AwaitY | SetY | TestX | Retreat | Sweep | Recheck | Critical | Lower

signal Execute(p: int)

const contenders: int = 4

machine FastLock {
  state {
    line: list<Line> = [Start for p in [1 .. contenders]]
    b: list<bool> = [false for p in [1 .. contenders]]
    j: list<int> = [0 for p in [1 .. contenders]]
    /// A process number plus 1, or 0 for none.
    x: int = 0
    y: int = 0
  }
  on Execute(p) {
    match line[p] {
      Start => {
        b[p] := true
        line[p] := SetX
      }
      SetX => {
        x := p + 1
        line[p] := TestY
      }
      TestY => line[p] := if y == 0 then SetY else BackOff
      BackOff => {
        b[p] := false
        line[p] := AwaitY
      }
      AwaitY => {
        when y == 0 else "it waits"
        line[p] := Start
      }
      SetY => {
        y := p + 1
        line[p] := TestX
      }
      TestX => line[p] := if x == p + 1 then Critical else Retreat
      Retreat => {
        b[p] := false
        line[p] := Sweep
      }
      Sweep => {
        when not b[j[p]] else "it waits"
        j[p] := (j[p] + 1) mod contenders
        if j[p] == 0 { line[p] := Recheck }
      }
      Recheck => line[p] := if y == p + 1 then Critical else AwaitY
      Critical => {
        y := 0
        line[p] := Lower
      }
      Lower => {
        b[p] := false
        line[p] := Start
      }
    }
  }
}

stack FastMemory = FastLock

model FastMutex {
  nodes 1 of FastMemory
  world {
    operator Execute(p in 0 .. contenders - 1) at 1
  }
  always exclusion: size([l for l in 1.line where l == Critical]) <= 1
  expect holds, distinct 246_300
}
