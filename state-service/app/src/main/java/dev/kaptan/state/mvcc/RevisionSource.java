package dev.kaptan.state.mvcc;

/** Provides the revisions that have not been compacted. */
interface RevisionSource {

    /**
     * Returns the revision with the given number. Throws {@link RequestRejectedException} if it has
     * been compacted.
     */
    Revision at(long number);
}
