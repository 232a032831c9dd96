package dev.lockstep.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.ref.WeakReference;

/**
 * Shares ArchUnit's graph of the main classes among consecutive tests. Keep no part of it in a static field: it is so large
 * that it would slow every later test that measures the heap.
 */
final class MainClasses {

    static final ImportOption WITHOUT_TESTS = location ->
            ImportOption.Predefined.DO_NOT_INCLUDE_TESTS.includes(location) && !location.contains("-tests.jar!");

    private static WeakReference<JavaClasses> cache = new WeakReference<>(null);

    private MainClasses() {}

    static synchronized JavaClasses load() {
        JavaClasses classes = cache.get();
        if (classes == null) {
            classes = new ClassFileImporter().withImportOption(WITHOUT_TESTS).importPackages("dev.lockstep");
            cache = new WeakReference<>(classes);
        }
        return classes;
    }
}
