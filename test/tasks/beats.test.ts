/** When a process beats, and when its beats let it judge others (ENG-28). */
import { mock } from 'node:test';
import { expect } from 'chai';
import { BEAT_EVERY_MS, Beats, SILENCE_MAX_S } from '../../src/store/tasks/beats.ts';

describe('tasks: beats', () => {
  let nowMs: number;
  let beats: Beats;
  beforeEach(() => {
    nowMs = 1_000;
    mock.method(performance, 'now', () => nowMs);
    beats = new Beats();
  });
  afterEach(() => mock.restoreAll());

  const beatAfter = (ms: number) => {
    nowMs += ms;
    beats.noteBeat();
  };

  it('ENG-28 a process beats from its first turn until its last one has ended', () => {
    const start = beats.watchForStart();
    const [first, second] = [beats.need(), beats.need()];
    expect(start.aborted).to.equal(true);
    first[Symbol.dispose]();
    expect(beats.areNeeded).to.equal(true);
    second[Symbol.dispose]();
    expect([beats.areNeeded, beats.watchForStart().aborted]).to.deep.equal([false, false]);
  });

  it('ENG-28 after a stall that could cost another process its lock, the leader judges nobody for a while', () => {
    beatAfter(0);
    beatAfter(BEAT_EVERY_MS);
    expect(beats.areOnTime).to.equal(true);
    nowMs += SILENCE_MAX_S * 1_000 - BEAT_EVERY_MS;
    expect(beats.areOnTime, 'during the stall').to.equal(false);
    const afterwards = [0, BEAT_EVERY_MS, BEAT_EVERY_MS, BEAT_EVERY_MS].map((ms) => {
      beatAfter(ms);
      return beats.areOnTime;
    });
    expect(afterwards).to.deep.equal([false, false, false, true]);
  });

  it('ENG-28 a process that need not beat is never late', () => {
    beatAfter(0);
    beats.noteEnd();
    beatAfter(3_600_000);
    expect(beats.areOnTime).to.equal(true);
  });
});
