package dev.kaptan.network.proxy;

import java.util.Comparator;

/** A part of the table that is there while elements need it: a chain, a set or several of them. */
public interface NftObject {

    /** Those that others refer to come first, and go last. */
    Comparator<NftObject> ORDER =
            Comparator.comparingInt(NftObject::rank).thenComparing(NftObject::name);

    /** Unique in the table. */
    String name();

    /**
     * Commands of nft that make it.
     *
     * @param table with its family
     */
    String create(String table);

    /** Commands that remove it. */
    String remove(String table);

    /** Greater than that of every structure that its rules refer to. */
    int rank();
}
