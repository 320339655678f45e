/**
 * The line of each entry. Most files have one entry a line, so only the entries are stored at which
 * the distance between the line and the entry's place changes.
 */
export interface LineNumbers {
  /** Called for each entry in turn. */
  add(place: number, line: number): void;
  /** 0 for an entry that does not exist. */
  readonly lineOf: (place: number) => number;
}

export function lineNumbers(): LineNumbers {
  const places: number[] = [];
  const distances: number[] = [];
  let distance = Number.NaN;
  let count = 0;
  return {
    add(place, line) {
      count = place + 1;
      if (line - place === distance) return;
      distance = line - place;
      places.push(place);
      distances.push(distance);
    },
    lineOf(place) {
      if (!(place >= 0 && place < count)) return 0;
      let from = 0;
      let to = places.length;
      while (to - from > 1) {
        const middle = (from + to) >> 1;
        if (places[middle]! <= place) from = middle;
        else to = middle;
      }
      return place + distances[from]!;
    },
  };
}
