package dev.kaptan.runtime.builtin;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.function.Consumer;

/** Builds static ELF executables (System V ABI, chapters 4 and 5). */
final class ElfWriter {

    /** The virtual address at which the whole file, including its ELF headers, is loaded. */
    private static final int BASE = 0x400000;

    private static final int HEADERS = 64 + 56;

    private static final int READ_WRITE_EXECUTE = 7;

    private ElfWriter() {}

    /**
     * Builds an executable.
     *
     * @param architecture the Go architecture name
     * @param program emits the code, starting with the entry point, and its data
     * @param reserved the number of zeroed bytes that follow the program in memory
     */
    static byte[] of(String architecture, Consumer<Assembler> program, int reserved) {
        return switch (architecture) {
            case "amd64" -> elf(62, code(X8664Assembler::new, program), reserved);
            case "arm64" -> elf(183, code(Aarch64Assembler::new, program), reserved);
            default ->
                    throw new IllegalArgumentException(
                            "no built-in image for architecture "
                                    + architecture
                                    + "; supported architectures are amd64 and arm64");
        };
    }

    private interface AssemblerFactory {
        Assembler assembler(int base, Map<String, Integer> labels);
    }

    private static byte[] code(AssemblerFactory factory, Consumer<Assembler> program) {
        var draft = factory.assembler(BASE + HEADERS, Map.of());
        program.accept(draft);
        var result = factory.assembler(BASE + HEADERS, draft.labels());
        program.accept(result);
        return result.code();
    }

    private static byte[] elf(int machine, byte[] code, int reserved) {
        int size = HEADERS + code.length;
        var file = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        fileHeader(file, machine);
        programHeader(file, size, size + reserved);
        return file.put(code).array();
    }

    private static void fileHeader(ByteBuffer file, int machine) {
        file.putInt(0x464c457f).put((byte) 2).put((byte) 1).put((byte) 1).put(new byte[9]);
        file.putShort((short) 2).putShort((short) machine).putInt(1);
        file.putLong(BASE + HEADERS).putLong(64).putLong(0);
        file.putInt(0).putShort((short) 64).putShort((short) 56).putShort((short) 1);
        file.putShort((short) 0).putShort((short) 0).putShort((short) 0);
    }

    private static void programHeader(ByteBuffer file, int fileSize, int memorySize) {
        file.putInt(1).putInt(READ_WRITE_EXECUTE).putLong(0).putLong(BASE).putLong(BASE);
        file.putLong(fileSize).putLong(memorySize).putLong(0x1000);
    }
}
