package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.StoreException;

/** Stands for the keys of a plug-in where nothing can reach it. */
record UnreachableKmsKey(String name) implements EncryptionKey {

    @Override
    public String prefix() {
        return EncryptionProviderChain.MARK + "kms:v2:" + name + ":";
    }

    @Override
    public byte[] seal(byte[] plain, byte[] context) {
        throw unreachable();
    }

    @Override
    public byte[] open(byte[] stored, int from, byte[] context) {
        throw unreachable();
    }

    @Override
    public boolean isPlugin() {
        return true;
    }

    @Override
    public String failure() {
        return "the KMS plug-in " + name + " cannot be reached from here";
    }

    @Override
    public boolean wasIll() {
        return true;
    }

    private StoreException unreachable() {
        return StoreException.unavailable(failure(), null);
    }
}
