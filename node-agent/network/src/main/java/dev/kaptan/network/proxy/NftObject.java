package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import java.util.Comparator;

/**
 * An nftables chain, set or group of them. It exists only while an {@link NftElementClaim} needs
 * it.
 */
public interface NftObject {

    /** Dependency order: referenced objects are created first and deleted last. */
    Comparator<NftObject> ORDER =
            Comparator.comparingInt(NftObject::rank).thenComparing(NftObject::name);

    /** Returns its name, which is unique in the table. */
    String name();

    /** Returns the family of the table that holds it, given that of the table that claims it. */
    default IpFamily family(IpFamily ofTable) {
        return ofTable;
    }

    /**
     * Returns the nft commands that create this object, for {@link NftSyntax#translate}. An object
     * that can be large has many short commands, each on one line, because they may have to be sent
     * separately.
     *
     * @param table the table's family and name
     */
    String create(String table);

    /** Returns the nft commands that delete this object. */
    String remove(String table);

    /**
     * Returns the position in the creation order. It must exceed the rank of every object that this
     * one refers to.
     */
    int rank();
}
