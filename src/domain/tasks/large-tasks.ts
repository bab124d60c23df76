/** A large task keeps its slot for long. The last of several slots takes no such task, so small ones need not wait (ENG-29). */

/** In a task's data. The claim's SQL names the field too. */
export const LARGE_MARK = { isLarge: true } as const;

export function isLargeTask(taskData: unknown): boolean {
  return (taskData as Partial<typeof LARGE_MARK> | null)?.isLarge === true;
}

/** @param slotCount the partner's slots at the stage, which are numbered from 1 */
export function isKeptForSmallTasks(slotNo: number, slotCount: number): boolean {
  return slotNo > 1 && slotNo >= slotCount;
}
