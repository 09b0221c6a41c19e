package dev.kaptan.agent.copy;

import dev.kaptan.agent.tree.FileStat.InodeKey;
import dev.kaptan.agent.volume.SafeTreeRemover;
import dev.kaptan.linux.FileName;
import dev.kaptan.linux.NativeFileDescriptor;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/**
 * An unfinished copy of a tree. Its directories lie side by side in a workspace, each with only its
 * files, until {@link #assemble} nests them. So a directory of the source can be renamed or removed
 * without any work for the copy, and no mode or default ACL gets in the way of an update.
 */
final class DetachedTree {

    /** The copy of one directory. */
    static final class Part {
        /** Relative to the workspace. */
        final FileName name;

        final CopiedFiles files = new CopiedFiles();

        /** The last pass that has entered the directory. */
        byte pass;

        private Part(String name) {
            this.name = new FileName(name);
        }
    }

    /** The heap that a remembered directory takes without its files. */
    static final int BYTES_PER_PART = 320;

    private final Path target;
    private final Path workspace;
    private final Part root = new Part("..");
    private final Map<InodeKey, Part> remembered = new HashMap<>();
    private long parts;

    DetachedTree(Path target) {
        this.target = target;
        workspace = target.resolve("..copy-" + System.nanoTime());
    }

    /** Creates the workspace if necessary, with its private parents. */
    NativeFileDescriptor openWorkspace() throws IOException {
        Files.createDirectories(
                workspace,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return NativeFileDescriptor.read(workspace);
    }

    Part root() {
        return root;
    }

    /** Has the parts that later passes can use, by their source. */
    Map<InodeKey, Part> remembered() {
        return remembered;
    }

    Part addPart(NativeFileDescriptor opened) throws IOException {
        var part = new Part(Long.toString(parts++));
        opened.entry(part.name).createDirectory();
        return part;
    }

    /** Where each part belongs, children before parents. It is a file, because of its size. */
    static final class Plan implements AutoCloseable {
        private final DataOutputStream out;

        private Plan(Path file) throws IOException {
            out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
        }

        void add(Part part, Part parent, FileName name, FileMetadata metadata) throws IOException {
            out.writeBoolean(true);
            out.writeUTF(part.name.bytes());
            out.writeUTF(parent.name.bytes());
            out.writeUTF(name.bytes());
            metadata.writeTo(out);
        }

        void end(FileMetadata root) throws IOException {
            out.writeBoolean(false);
            root.writeTo(out);
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }

    private Path planFile() {
        return workspace.resolve("plan");
    }

    Plan newPlan() throws IOException {
        return new Plan(planFile());
    }

    /** Leaves only what the pass that has written the plan has seen. */
    void assemble(byte pass) throws IOException {
        try (var opened = NativeFileDescriptor.read(workspace);
                var top = opened.entry(root.name).read();
                var plan =
                        new DataInputStream(
                                new BufferedInputStream(Files.newInputStream(planFile())))) {
            prune(opened, root, pass);
            for (var part : remembered.values()) {
                prune(opened, part, pass);
            }
            while (plan.readBoolean()) {
                var part = opened.entry(new FileName(plan.readUTF()));
                try (var directory = part.read();
                        var parent = opened.entry(new FileName(plan.readUTF())).read()) {
                    part.renameTo(parent.entry(new FileName(plan.readUTF())));
                    FileMetadata.readFrom(plan).applyTo(directory);
                }
            }
            var metadata = FileMetadata.readFrom(plan);
            SafeTreeRemover.remove(target, workspace.getFileName().toString());
            metadata.applyTo(top);
        }
    }

    private static void prune(NativeFileDescriptor opened, Part part, byte pass)
            throws IOException {
        var outdated = part.files.missedBy(pass).iterator();
        if (outdated.hasNext()) {
            try (var directory = opened.entry(part.name).read()) {
                while (outdated.hasNext()) {
                    directory.entry(outdated.next()).remove();
                }
            }
        }
    }
}
