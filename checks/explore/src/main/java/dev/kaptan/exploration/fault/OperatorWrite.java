package dev.kaptan.exploration.fault;

import java.util.List;

/**
 * Identifies one write of an operator across runs, in which the order of writes to different
 * objects may vary.
 *
 * @param target the verb, the resource and the object's name, without its generated suffix
 * @param occurrence 1 for the first write with this target that changes an object, and so on
 */
record OperatorWrite(List<String> target, int occurrence) {

    String id() {
        return String.join(":", target) + ":" + occurrence;
    }

    @Override
    public String toString() {
        return String.join(" ", target).strip()
                + (occurrence == 1 ? "" : " (write " + occurrence + ")");
    }
}
