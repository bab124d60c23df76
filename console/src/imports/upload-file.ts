/** Uploads a file for a review, or with the likely answers while a rolling upgrade does not allow one yet (IMP-36). */
import { type Import, type UploadImportData, uploadImport } from '../api/client.ts';

export async function uploadFile(
  body: File,
  subject: NonNullable<UploadImportData['query']>,
): Promise<Import> {
  const upload = async (answers: 'review' | 'likely') =>
    (await uploadImport({ query: { ...subject, fileName: body.name, answers }, body, throwOnError: true }))
      .data;
  return upload('review').catch((error) => {
    // A server of release 0.5.0 does not know the value.
    if (error?.code === 'OLDER_RELEASE_RUNS' || error?.code === 'MALFORMED_QUERY') return upload('likely');
    throw error;
  });
}
