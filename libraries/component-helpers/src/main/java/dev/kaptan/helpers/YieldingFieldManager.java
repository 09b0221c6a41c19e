package dev.kaptan.helpers;

/**
 * The field manager of the CRDs that ship with Kaptan. A server-side apply takes over its fields
 * without a conflict, as if the cluster had not had the object (ADR 98).
 */
public final class YieldingFieldManager {

    public static final String NAME = "kaptan-bundled";

    private YieldingFieldManager() {}
}
