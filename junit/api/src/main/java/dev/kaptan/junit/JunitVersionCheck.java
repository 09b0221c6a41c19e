package dev.kaptan.junit;

import org.junit.jupiter.api.extension.Extension;

/** Precedes {@link KaptanExtension}, which an older JUnit cannot load. */
final class JunitVersionCheck implements Extension {

    private static final String SINCE_5_8 = "DynamicTestInvocationContext.class";

    JunitVersionCheck() {
        if (Extension.class.getResource(SINCE_5_8) == null) {
            throw new IllegalStateException(
                    "kaptan-junit needs JUnit 5.8 or newer; these tests run on JUnit "
                            + Extension.class.getPackage().getImplementationVersion());
        }
    }
}
