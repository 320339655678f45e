/**
 * One direction of one connection through the embedded Toxiproxy: from the source socket, through
 * one stage per toxic (a fault, such as latency), to the sink, which writes to the receiving
 * socket.
 *
 * Without a toxic, bytes go directly from socket to socket; an added toxic applies from the next
 * byte that is read. Order is preserved through every change: a stage is removed only after it has
 * passed on all its data. The end of the stream passes through the stages after the last byte, and
 * closes the receiver.
 */
import type { Socket } from 'node:net';
import type { Random } from '../../../core/random.ts';
import type { Toxic } from '../proxy/toxic.ts';
import { nowMs } from '../toxics/toxic.ts';
import { createSink, type Outlet } from './sink.ts';
import { createStage, type ToxicStage } from './stage.ts';

export interface Flow {
  /** Adds the toxic after all others. */
  add(toxic: Toxic): void;
  /** Applies the toxic's new settings. */
  update(toxic: Toxic): Promise<void>;
  remove(toxic: Toxic): Promise<void>;
}

export interface FlowParts {
  readonly source: Socket;
  readonly receiver: Socket;
  readonly toxics: readonly Toxic[];
  readonly random: Random;
  /** Closes the receiver; called once, when the stream has ended. */
  readonly closeReceiver: () => void;
}

/** Starts to read the source, which must be paused. */
export function createFlow({ source, receiver, toxics, random, closeReceiver }: FlowParts): Flow {
  const sink = createSink(receiver, closeReceiver);
  const stages: ToxicStage[] = [];
  /** Whether data from the source still enters the flow. */
  let isReading = true;

  const outletAfter = (stage: ToxicStage): Outlet => stages[stages.indexOf(stage) + 1] ?? sink;

  function onData(data: Buffer): void {
    if (!isReading) return;
    const [first] = stages;
    const hasRoom = first?.write({ data, atMs: nowMs() }) ?? sink.writeData(data);
    if (hasRoom) return;
    source.pause();
    (first ?? sink).onceRoom(() => isReading && source.resume());
  }

  function onSourceEnd(): void {
    if (!isReading) return;
    isReading = false;
    (stages[0] ?? sink).end();
  }

  /**
   * Ends the stream at this stage. It and all earlier stages are removed, and their data is lost.
   */
  function endAt(stage: ToxicStage): void {
    const outlet = outletAfter(stage);
    isReading = false;
    source.pause();
    for (const cut of stages.splice(0, stages.indexOf(stage) + 1)) cut.abandon();
    outlet.end();
  }

  function append(toxic: Toxic): ToxicStage {
    const stage = createStage(toxic, {
      random: random.fork(toxic.name),
      next: () => outletAfter(stage),
      onClosed: () => endAt(stage),
    });
    stages.push(stage);
    return stage;
  }

  /** Interrupts the toxic and returns its stage, or undefined if the stream has ended there. */
  async function interrupt(toxic: Toxic): Promise<ToxicStage | undefined> {
    const stage = stages.find((each) => each.toxic === toxic);
    await stage?.interrupt();
    // The stage may have been removed during the wait.
    return stages.find((each) => each === stage);
  }

  source.on('data', onData);
  source.on('end', onSourceEnd);
  source.on('close', onSourceEnd);
  receiver.on('close', () => {
    isReading = false;
    for (const stage of stages.splice(0)) stage.abandon();
  });
  for (const toxic of toxics) append(toxic);
  for (const stage of stages) stage.run();
  source.resume();

  return {
    add(toxic) {
      // The end of the stream has already reached the sink.
      if (!isReading && stages.length === 0) return;
      append(toxic).run();
      // The source may have been paused for a slow receiver, which the new toxic now handles.
      if (isReading) source.resume();
    },
    async update(toxic) {
      const stage = await interrupt(toxic);
      stage?.run();
    },
    async remove(toxic) {
      const stage = await interrupt(toxic);
      if (stage === undefined) return;
      if (toxic.kind.closesWhenRemoved) return endAt(stage);
      stage.flush();
      stages.splice(stages.indexOf(stage), 1);
    },
  };
}
