package dev.kaptan.api.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** Randomly corrupts valid objects and strings for fuzz tests. */
final class InputMutator {

    /** A placeholder for a value that a JSON tree cannot hold; {@link #bytes} substitutes it. */
    private static final String RAW = "@raw%d@";

    private static final List<String> RAW_VALUES =
            List.of(
                    "1e400",
                    "-0.0",
                    "01",
                    "NaN",
                    "9223372036854775808",
                    "123456789012345678901234567890",
                    "1.0",
                    "\"\\ud800\"",
                    "\"a\" \"b\"",
                    "{\"a\":1,\"a\":2}",
                    "[".repeat(20_000),
                    "[".repeat(500) + "]".repeat(500),
                    "{\"a\":".repeat(500) + "1" + "}".repeat(500));

    private static final List<String> VALUES =
            List.of(
                    "null",
                    "true",
                    "0",
                    "-1",
                    "1.5",
                    "70000",
                    "9223372036854775807",
                    "\"\"",
                    "\"0\"",
                    "\"-1\"",
                    "\"1e99\"",
                    "\"150%\"",
                    "\"a b\"",
                    "\"..\"",
                    "\"A_\"",
                    "\"::1\"",
                    "\"10.0.0.0/33\"",
                    "\"\\u0000\"",
                    "\"\\n\"",
                    "\"(a+)+$\"",
                    "\"[\"",
                    "\"2026-13-01T00:00:00Z\"",
                    "\"self.all(a, self.all(b, self.all(c, a == b)))\"",
                    "\"self.\"",
                    "\"'a'.matches('(')\"",
                    "\"/a~2b\"",
                    "\"seed\"",
                    "[]",
                    "[null]",
                    "[[]]",
                    "{}",
                    "{\"\":\"\"}",
                    "{\"$patch\":\"delete\"}",
                    "{\"$patch\":\"replace\"}",
                    "{\"$retainKeys\":[1]}",
                    "{\"key\":null}");

    private static final List<String> SPLICES =
            List.of(
                    "\"", "{", "}", "[", "]", ",", ":", "\\", "\u0000", "\n", "#", "&a ", "*a",
                    "!!", "- ", "=", "!", "(", ")", "~1", "é", "%", " ", "in", "notin", "||", "&&",
                    "0");

    /**
     * An unterminated varint: a valid one has at most ten bytes and the last has its high bit
     * clear.
     */
    private static final byte[] ENDLESS_NUMBER = new byte[11];

    static {
        Arrays.fill(ENDLESS_NUMBER, (byte) 0xff);
    }

    private final RandomGenerator random;

    InputMutator(RandomGenerator random) {
        this.random = random;
    }

    /** Mutates up to three places in a tree. */
    JsonNode tree(JsonNode valid) {
        JsonNode tree = valid.deepCopy();
        for (int i = random.nextInt(4); i > 0; i--) {
            mutateOnce(tree);
        }
        return tree;
    }

    private void mutateOnce(JsonNode tree) {
        List<JsonNode> containers = new ArrayList<>();
        collect(tree, containers);
        if (containers.isEmpty()) {
            return;
        }
        JsonNode chosen = pick(containers);
        if (chosen instanceof ObjectNode object) {
            List<String> names = new ArrayList<>(object.propertyNames());
            String name = names.isEmpty() || random.nextInt(8) == 0 ? "odd" : pick(names);
            if (random.nextInt(4) == 0) {
                object.remove(name);
            } else {
                object.set(name, value(containers));
            }
        } else if (chosen instanceof ArrayNode array) {
            if (!array.isEmpty() && random.nextInt(3) == 0) {
                array.remove(random.nextInt(array.size()));
            } else if (!array.isEmpty() && random.nextInt(3) == 0) {
                array.add(array.get(random.nextInt(array.size())).deepCopy());
            } else {
                array.insert(random.nextInt(array.size() + 1), value(containers));
            }
        }
    }

    private JsonNode value(List<JsonNode> others) {
        return switch (random.nextInt(12)) {
            case 0 -> Json.parse("\"" + RAW.formatted(random.nextInt(RAW_VALUES.size())) + "\"");
            case 1 -> pick(others).deepCopy();
            default -> Json.parse(pick(VALUES));
        };
    }

    private static void collect(JsonNode tree, List<JsonNode> into) {
        if (tree.isContainer()) {
            into.add(tree);
            tree.forEach(each -> collect(each, into));
        }
    }

    /** Serializes the tree as a request body, which is invalid JSON one time in ten. */
    byte[] bytes(JsonNode tree) {
        String text = tree.toString();
        for (int i = 0; i < RAW_VALUES.size(); i++) {
            text = text.replace("\"" + RAW.formatted(i) + "\"", RAW_VALUES.get(i));
        }
        if (random.nextInt(10) > 0) {
            return text.getBytes(UTF_8);
        }
        byte[] bytes = text(text).getBytes(UTF_8);
        if (bytes.length > 0 && random.nextBoolean()) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }

    /** Mutates a few bytes or lengths of a binary encoding, or truncates it. */
    byte[] binary(byte[] valid) {
        byte[] bytes = valid;
        for (int i = random.nextInt(4); i > 0; i--) {
            int from = random.nextInt(bytes.length + 1);
            int to = Math.min(bytes.length, from + random.nextInt(4));
            byte[] between = new byte[random.nextInt(4)];
            random.nextBytes(between);
            bytes =
                    switch (random.nextInt(6)) {
                        case 0 -> Arrays.copyOf(bytes, from);
                        case 1 -> spliced(bytes, from, from, ENDLESS_NUMBER);
                        case 2 -> spliced(bytes, from, from, Arrays.copyOfRange(bytes, 0, from));
                        default -> spliced(bytes, from, to, between);
                    };
        }
        return bytes;
    }

    private static byte[] spliced(byte[] bytes, int from, int to, byte[] between) {
        var out = new ByteArrayOutputStream();
        out.write(bytes, 0, from);
        out.writeBytes(between);
        out.write(bytes, to, bytes.length - to);
        return out.toByteArray();
    }

    /** Replaces a few characters. */
    String text(String valid) {
        String text = valid;
        for (int i = random.nextInt(4); i > 0; i--) {
            int from = random.nextInt(text.length() + 1);
            int to = Math.min(text.length(), from + random.nextInt(4));
            text = text.substring(0, from) + pick(SPLICES) + text.substring(to);
        }
        return text;
    }

    <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
