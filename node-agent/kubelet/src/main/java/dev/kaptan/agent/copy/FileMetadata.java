package dev.kaptan.agent.copy;

import dev.kaptan.agent.tree.FileStat;
import dev.kaptan.linux.FileName;
import dev.kaptan.linux.NativeFileDescriptor;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * What a copy keeps of a regular file or a directory, besides its content.
 *
 * @param attributes the extended attributes of users, the ACLs and the file capabilities
 */
record FileMetadata(
        int owner, int group, int mode, Instant modified, Map<FileName, byte[]> attributes) {

    private static final Set<String> PERMISSIONS =
            Set.of("system.posix_acl_access", "system.posix_acl_default", "security.capability");

    static FileMetadata of(NativeFileDescriptor file, FileStat stat) throws IOException {
        var attributes = new HashMap<FileName, byte[]>();
        for (var name : file.attributeNames()) {
            var value =
                    isOfUser(name) || PERMISSIONS.contains(name.bytes())
                            ? file.attribute(name)
                            : null;
            if (value != null) {
                attributes.put(name, value);
            }
        }
        return new FileMetadata(
                stat.owner(), stat.group(), stat.mode(), stat.modified().toInstant(), attributes);
    }

    private static boolean isOfUser(FileName attribute) {
        return attribute.bytes().startsWith("user.");
    }

    /** A user's attributes need a writable file, and a change of the owner removes permissions. */
    void applyTo(NativeFileDescriptor file) throws IOException {
        for (var each : attributes.entrySet()) {
            if (isOfUser(each.getKey())) {
                file.setAttribute(each.getKey(), each.getValue());
            }
        }
        file.entry(FileName.SELF).setOwner(owner, group);
        file.setMode(mode);
        for (var each : attributes.entrySet()) {
            if (!isOfUser(each.getKey()) && !file.setAttribute(each.getKey(), each.getValue())) {
                throw new IOException("the file system of the copy cannot keep " + each.getKey());
            }
        }
        file.setModified(modified);
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeInt(attributes.size());
        for (var each : attributes.entrySet()) {
            out.writeUTF(each.getKey().bytes());
            out.writeInt(each.getValue().length);
            out.write(each.getValue());
        }
        out.writeInt(owner);
        out.writeInt(group);
        out.writeInt(mode);
        out.writeLong(modified.getEpochSecond());
        out.writeInt(modified.getNano());
    }

    static FileMetadata readFrom(DataInput in) throws IOException {
        var attributes = new HashMap<FileName, byte[]>();
        for (int left = in.readInt(); left > 0; left--) {
            var name = new FileName(in.readUTF());
            var value = new byte[in.readInt()];
            in.readFully(value);
            attributes.put(name, value);
        }
        return new FileMetadata(
                in.readInt(),
                in.readInt(),
                in.readInt(),
                Instant.ofEpochSecond(in.readLong(), in.readInt()),
                attributes);
    }
}
