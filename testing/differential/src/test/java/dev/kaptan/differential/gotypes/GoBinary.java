package dev.kaptan.differential.gotypes;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads struct types from the reflection data of a 64-bit little-endian Go program in ELF format.
 *
 * @see <a href="https://pkg.go.dev/internal/abi#Type">the layout of Go's type descriptors</a>
 */
final class GoBinary {
    private static final int POINTER = 22;
    private static final int STRUCT = 25;
    private static final int KIND_MASK = 0x1f;
    private static final int HAS_PACKAGE = 1;

    /** The size of the part that all type descriptors share. */
    private static final int COMMON_SIZE = 48;

    private static final int FIELD_SIZE = 24;

    /** A struct field with the value of its {@code json} tag. */
    record Field(String jsonTag, boolean isPointer, boolean isStruct) {}

    private record Section(long address, int offset, int size) {}

    private final ByteBuffer file;
    private final Section types;
    private final Section typeLinks;

    GoBinary(Path program) throws IOException {
        try (var channel = FileChannel.open(program)) {
            file =
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size())
                            .order(ByteOrder.LITTLE_ENDIAN);
        }
        var sections = sections();
        boolean isRelocatable = sections.containsKey(".data.rel.ro.typelink");
        types = sections.get(isRelocatable ? ".data.rel.ro" : ".rodata");
        typeLinks = sections.get(isRelocatable ? ".data.rel.ro.typelink" : ".typelink");
    }

    private Map<String, Section> sections() {
        int table = (int) file.getLong(0x28);
        int entrySize = file.getShort(0x3a);
        int names = (int) file.getLong(table + file.getShort(0x3e) * entrySize + 0x18);
        var sections = new HashMap<String, Section>();
        for (int i = 1; i < file.getShort(0x3c); i++) {
            int entry = table + i * entrySize;
            sections.put(
                    cString(names + file.getInt(entry)),
                    new Section(
                            file.getLong(entry + 0x10),
                            (int) file.getLong(entry + 0x18),
                            (int) file.getLong(entry + 0x20)));
        }
        return sections;
    }

    private String cString(int start) {
        int end = start;
        while (file.get(end) != 0) {
            end++;
        }
        return text(start, end - start);
    }

    /**
     * Returns the JSON fields of each named struct that the program has a pointer type for, by
     * {@code import/path.Name}. Inlined structs are expanded.
     */
    SortedMap<String, List<Field>> structs(String importPathPrefix) {
        var structs = new TreeMap<String, List<Field>>();
        for (int link = typeLinks.offset();
                link < typeLinks.offset() + typeLinks.size();
                link += Integer.BYTES) {
            int type = types.offset() + file.getInt(link);
            int struct = kind(type) == POINTER ? follow(type + COMMON_SIZE) : type;
            if (kind(struct) == STRUCT
                    && (file.get(struct + 20) & HAS_PACKAGE) != 0
                    && importPath(struct).startsWith(importPathPrefix)) {
                var name = name(types.offset() + file.getInt(struct + 40), 0);
                structs.put(importPath(struct) + name.substring(name.indexOf('.')), fields(struct));
            }
        }
        return structs;
    }

    private int kind(int type) {
        return file.get(type + 23) & KIND_MASK;
    }

    private int follow(int pointer) {
        return (int) (file.getLong(pointer) - types.address() + types.offset());
    }

    private String importPath(int struct) {
        return name(types.offset() + file.getInt(struct + COMMON_SIZE + 32), 0);
    }

    private List<Field> fields(int struct) {
        var fields = new ArrayList<Field>();
        int first = follow(struct + COMMON_SIZE + 8);
        for (int i = 0; i < file.getLong(struct + COMMON_SIZE + 16); i++) {
            int type = follow(first + i * FIELD_SIZE + 8);
            var tag =
                    Pattern.compile("json:\"([^\"]*)\"")
                            .matcher(name(follow(first + i * FIELD_SIZE), 1));
            if (tag.find()) {
                boolean isInlined = kind(type) == STRUCT && tag.group(1).matches("(,.*)?");
                fields.addAll(
                        isInlined
                                ? fields(type)
                                : List.of(
                                        new Field(
                                                tag.group(1),
                                                kind(type) == POINTER,
                                                kind(type) == STRUCT)));
            }
        }
        return fields;
    }

    /**
     * Reads an encoded name: a flag byte, then the name and an optional tag, each after its length.
     *
     * @param part 0 for the name, 1 for the tag
     */
    private String name(int start, int part) {
        if (part == 1 && (file.get(start) & 2) == 0) {
            return "";
        }
        int position = start + 1;
        for (int i = 0; ; i++) {
            int length = 0;
            int shift = 0;
            do {
                length |= (file.get(position) & 0x7f) << shift;
                shift += 7;
            } while (file.get(position++) < 0);
            if (i == part) {
                return text(position, length);
            }
            position += length;
        }
    }

    private String text(int start, int length) {
        return StandardCharsets.UTF_8.decode(file.slice(start, length)).toString();
    }
}
