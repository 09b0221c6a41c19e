package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.copy.VolumeCopier;
import dev.kaptan.agent.copy.VolumeCopier.BusyException;
import dev.kaptan.agent.copy.VolumeCopier.DirectoryRef;
import dev.kaptan.agent.volume.VolumeDirectoryStore;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Map;

/**
 * Serves {@code /volumes/NAME} and {@code /snapshots/NAME}, which the controllers call through
 * {@code nodes/proxy} to create and remove the directory of a PersistentVolume or snapshot. All
 * calls are idempotent. Copies run in the background; the response field {@code ready} is false
 * until a copy is complete.
 */
@RestController
final class VolumeProvisioningEndpoint {
    private final VolumeDirectoryStore volumes;
    private final VolumeDirectoryStore snapshots;
    private final VolumeCopier copies;

    VolumeProvisioningEndpoint(
            VolumeDirectoryStore volumes, VolumeDirectoryStore snapshots, VolumeCopier copies) {
        this.volumes = volumes;
        this.snapshots = snapshots;
        this.copies = copies;
    }

    /**
     * Creates the directory of a volume.
     *
     * @param snapshot the snapshot to restore from, or null
     * @param volume the volume to clone, or null
     */
    @PutMapping(
            value = {"/volumes/{name}", "/volumes/{name}/content"},
            produces = MediaType.APPLICATION_JSON_VALUE)
    Map<String, Object> createVolume(
            @PathVariable String name,
            @RequestParam(required = false) @Nullable String snapshot,
            @RequestParam(required = false) @Nullable String volume)
            throws IOException {
        boolean ready = true;
        if (snapshot != null) {
            ready =
                    copies.ensureCopied(
                            new DirectoryRef(snapshots, snapshot), new DirectoryRef(volumes, name));
        } else if (volume != null) {
            ready =
                    copies.ensureCopied(
                            new DirectoryRef(volumes, volume), new DirectoryRef(volumes, name));
        } else {
            var created = volumes.create(name);
        }
        return Map.of("path", volumes.path(name).toString(), "ready", ready);
    }

    @DeleteMapping(value = "/volumes/{name}", produces = MediaType.APPLICATION_JSON_VALUE)
    Map<String, String> remove(@PathVariable String name) throws IOException {
        copies.remove(new DirectoryRef(volumes, name));
        return Map.of();
    }

    /**
     * Creates a snapshot of a volume.
     *
     * @param volume the source volume; null to only check whether the snapshot exists
     */
    @PutMapping(value = "/snapshots/{name}", produces = MediaType.APPLICATION_JSON_VALUE)
    Map<String, Boolean> createSnapshot(
            @PathVariable String name, @RequestParam(required = false) @Nullable String volume)
            throws IOException {
        boolean ready =
                volume == null
                        ? Files.isDirectory(snapshots.path(name))
                        : copies.ensureCopied(
                                new DirectoryRef(volumes, volume),
                                new DirectoryRef(snapshots, name));
        return Map.of("ready", ready);
    }

    @DeleteMapping(value = "/snapshots/{name}", produces = MediaType.APPLICATION_JSON_VALUE)
    Map<String, String> removeSnapshot(@PathVariable String name) throws IOException {
        copies.remove(new DirectoryRef(snapshots, name));
        return Map.of();
    }

    @ExceptionHandler
    ResponseEntity<String> malformed(IllegalArgumentException e) {
        return ResponseEntity.badRequest().body(e.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<String> busy(BusyException e) {
        return ResponseEntity.status(HttpStatus.CONFLICT).body(e.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<String> missing(NoSuchFileException e) {
        return ResponseEntity.status(HttpStatus.NOT_FOUND).body(e.getMessage());
    }

    @ExceptionHandler
    ResponseEntity<String> failed(IOException e) {
        boolean explained = e.getClass() == IOException.class && e.getMessage() != null;
        return ResponseEntity.status(HttpStatus.INTERNAL_SERVER_ERROR)
                .body(explained ? e.getMessage() : e.toString());
    }
}
