package dev.kaptan.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import java.util.regex.Pattern;

/** The classes of all modules. Reading them takes many seconds, so the rules share one import. */
final class MainClasses {
    private static final Pattern GENERATED =
            Pattern.compile(".*/dev/kaptan/(cri|csi|deviceplugin|dra)/api/.*");

    static final JavaClasses ALL =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    // The rules need only the names of these generated classes.
                    .withImportOption(location -> !location.matches(GENERATED))
                    .importPackages("dev.kaptan");

    private MainClasses() {}
}
