package dev.kaptan.cli.login;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The tokens of one provider and client, in a file that only its owner can read. One process uses
 * it at a time, because a refresh token may work only once.
 */
record TokenCache(Path file, FileChannel lock) implements AutoCloseable {

    /** Waits for other processes that use the same key. */
    static TokenCache lock(Path directory, String key) throws IOException {
        DurableFiles.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        var name = Sha256.hex(key);
        var lock = FileChannel.open(directory.resolve(name + ".lock"), CREATE, WRITE);
        if (lock.tryLock() == null) {
            System.err.println("Waiting for another kaptan login.");
            lock.lock();
        }
        return new TokenCache(directory.resolve(name + ".json"), lock);
    }

    /** Returns null if the file is missing or damaged, which only costs a login. */
    @Nullable Tokens read() {
        try {
            return Tokens.of(Json.parseObject(FileLimit.SETTINGS.readBytes(file)));
        } catch (IOException | MalformedBodyException e) {
            return null;
        }
    }

    void write(Tokens tokens) throws IOException {
        DurableFiles.write(file, tokens.toJson().toString());
    }

    void delete() throws IOException {
        DurableFiles.delete(file);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
