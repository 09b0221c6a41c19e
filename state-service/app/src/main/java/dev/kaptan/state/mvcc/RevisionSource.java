package dev.kaptan.state.mvcc;

/** Revisions that can still be read. */
interface RevisionSource {

    /**
     * The revision of a number; throws {@link RequestRejectedException} if it has been compacted.
     */
    Revision at(long number);
}
