package dev.kaptan.network.proxy;

import java.util.Comparator;

/** An nftables chain, set or group of them that exists only while elements need it. */
public interface NftObject {

    /** Dependency order: referenced objects are created first and deleted last. */
    Comparator<NftObject> ORDER =
            Comparator.comparingInt(NftObject::rank).thenComparing(NftObject::name);

    /** Returns its name, which is unique in the table. */
    String name();

    /**
     * Returns the nft commands that create this object.
     *
     * @param table the table's family and name
     */
    String create(String table);

    /** Returns the nft commands that delete this object. */
    String remove(String table);

    /** Returns a rank greater than that of every object that its rules reference. */
    int rank();
}
