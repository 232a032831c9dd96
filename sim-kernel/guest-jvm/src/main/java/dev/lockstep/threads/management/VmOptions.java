package dev.lockstep.threads.management;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import dev.lockstep.threads.scheduler.GapTracker;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The options of HotSpot that libraries ask for. Those that decide the layout of objects agree with {@code Unsafe}. */
public final class VmOptions extends PlatformBean implements HotSpotDiagnosticMXBean {
    private static final Set<String> OF_LAYOUT = Set.of(
            "UseCompressedOops",
            "UseCompressedClassPointers",
            "ObjectAlignmentInBytes",
            "UseCompactObjectHeaders",
            "ContendedPaddingWidth",
            "UseEmptySlotsInSupers",
            "RestrictContended",
            "EnableContended");

    private final Map<String, VMOption> options = new TreeMap<>();

    VmOptions() {
        super("com.sun.management:type=HotSpotDiagnostic");
        define(false, MemoryBeans.heap().getMax(), "MaxHeapSize");
        define(false, MemoryBeans.heap().getInit(), "InitialHeapSize", "MinHeapSize");
        define(
                false,
                true,
                "UseG1GC",
                "TieredCompilation",
                "UseTLAB",
                "CompactStrings",
                "UseContainerSupport",
                "OmitStackTraceInFastThrow");
        define(
                false,
                false,
                "UseSerialGC",
                "UseParallelGC",
                "UseZGC",
                "UseShenandoahGC",
                "DisableExplicitGC",
                "ExplicitGCInvokesConcurrent",
                "AlwaysPreTouch",
                "UseLargePages",
                "UseNUMA",
                "UseStringDeduplication",
                "ExitOnOutOfMemoryError",
                "CrashOnOutOfMemoryError");
        define(false, 0, "MaxDirectMemorySize");
        define(false, "", "OnError", "OnOutOfMemoryError");
        define(false, 2 << 20, "G1HeapRegionSize");
        define(false, 240 << 20, "ReservedCodeCacheSize");
        define(false, "18446744073709551615", "MaxMetaspaceSize");
        define(false, "off", "NativeMemoryTracking");
        define(false, -1, "ActiveProcessorCount");
        define(false, 32, "MaxVectorSize");
        define(false, 2, "UseAVX");
        define(false, 1024, "ThreadStackSize");
        define(false, 200, "MaxGCPauseMillis");
        define(false, 45, "InitiatingHeapOccupancyPercent");
        define(false, 10, "G1ReservePercent");
        define(false, 4, "TieredStopAtLevel");
        define(false, 2, "ParallelGCThreads");
        define(false, 1, "ConcGCThreads");
        define(
                true,
                false,
                "HeapDumpOnOutOfMemoryError",
                "HeapDumpBeforeFullGC",
                "HeapDumpAfterFullGC",
                "PrintConcurrentLocks",
                "PrintClassHistogram");
        define(true, "", "HeapDumpPath");
        define(true, 40, "MinHeapFreeRatio");
        define(true, 70, "MaxHeapFreeRatio");
    }

    private void define(boolean isWriteable, Object value, String... names) {
        for (String name : names) {
            options.put(name, new VMOption(name, value.toString(), isWriteable, VMOption.Origin.DEFAULT));
        }
    }

    @Override
    public VMOption getVMOption(String name) {
        if (OF_LAYOUT.contains(name)) {
            String value = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption(name)
                    .getValue();
            return new VMOption(name, value, false, VMOption.Origin.DEFAULT);
        }
        VMOption option = options.get(name);
        if (option == null) {
            throw new IllegalArgumentException("VM option \"" + name + "\" does not exist");
        }
        return option;
    }

    @Override
    public void setVMOption(String name, String value) {
        if (!getVMOption(name).isWriteable()) {
            throw new IllegalArgumentException("VM Option \"" + name + "\" is not writeable");
        }
        options.put(name, new VMOption(name, value, true, VMOption.Origin.MANAGEMENT));
    }

    @Override
    public List<VMOption> getDiagnosticOptions() {
        return new ArrayList<>(
                options.values().stream().filter(VMOption::isWriteable).toList());
    }

    @Override
    public void dumpHeap(String file, boolean onlyLive) throws IOException {
        throw GapTracker.refuse(
                IOException::new,
                "it dumps the heap (com.sun.management.HotSpotDiagnosticMXBean.dumpHeap); turn its heap dumps off");
    }
}
