package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.StoreException;

/** A placeholder for a KMS plugin's keys in a process that cannot reach the plugin. */
record PlaceholderKmsKey(String name) implements EncryptionKey {

    @Override
    public String prefix() {
        return EncryptionProviderChain.ENCRYPTED_PREFIX + "kms:v2:" + name + ":";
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
        return "the KMS plugin " + name + " cannot be reached from here";
    }

    @Override
    public boolean wasUnhealthy() {
        return true;
    }

    private StoreException unreachable() {
        return StoreException.unavailable(failure(), null);
    }
}
