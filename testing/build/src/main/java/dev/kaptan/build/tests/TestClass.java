package dev.kaptan.build.tests;

import java.util.Set;

/**
 * A class with tests.
 *
 * @param module the path of its module in the checkout
 * @param name its qualified name
 * @param tiers those of its tests
 * @param readsProse whether its source names a Markdown file or {@code docs}
 */
record TestClass(String module, String name, Set<Tier> tiers, boolean readsProse) {

    static boolean isRunByFailsafe(String name) {
        return name.endsWith("IT");
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
