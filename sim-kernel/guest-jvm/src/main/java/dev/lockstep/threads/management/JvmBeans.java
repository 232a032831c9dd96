package dev.lockstep.threads.management;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.lockstep.threads.jdk.ProcessCalls;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.net.Hosts;
import dev.lockstep.threads.process.GuestProcess;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.PlatformLoggingMXBean;
import java.lang.management.RuntimeMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The beans that describe the JVM and its machine. What the simulation does not model has a plausible constant value. */
public final class JvmBeans {
    private JvmBeans() {}

    private static String property(String name) {
        return Objects.toString(SystemProperties.getProperty(name), "");
    }

    /** The identity, age and launch of the process. */
    public static final class Launch extends PlatformBean implements RuntimeMXBean {
        Launch() {
            super(ManagementFactory.RUNTIME_MXBEAN_NAME);
        }

        @Override
        public long getPid() {
            return GuestProcess.current().pid();
        }

        @Override
        public String getName() {
            return getPid() + "@" + Hosts.localName();
        }

        @Override
        public String getVmName() {
            return property("java.vm.name");
        }

        @Override
        public String getVmVendor() {
            return property("java.vm.vendor");
        }

        @Override
        public String getVmVersion() {
            return property("java.vm.version");
        }

        @Override
        public String getSpecName() {
            return property("java.vm.specification.name");
        }

        @Override
        public String getSpecVendor() {
            return property("java.vm.specification.vendor");
        }

        @Override
        public String getSpecVersion() {
            return property("java.vm.specification.version");
        }

        @Override
        public String getManagementSpecVersion() {
            return "3.0";
        }

        @Override
        public String getClassPath() {
            return property("java.class.path");
        }

        @Override
        public String getLibraryPath() {
            return property("java.library.path");
        }

        @Override
        public boolean isBootClassPathSupported() {
            return false;
        }

        @Override
        public String getBootClassPath() {
            throw new UnsupportedOperationException("Boot class path mechanism is not supported");
        }

        @Override
        public List<String> getInputArguments() {
            return GuestProcess.current().jvmOptions();
        }

        @Override
        public long getUptime() {
            return TimeUnit.NANOSECONDS.toMillis(GuestProcess.current().uptimeNanos());
        }

        @Override
        public long getStartTime() {
            return GuestProcess.current().startTime().toEpochMilli();
        }

        @Override
        public Map<String, String> getSystemProperties() {
            Map<String, String> properties = new HashMap<>();
            SystemProperties.getProperties()
                    .stringPropertyNames()
                    .forEach(name -> properties.put(name, property(name)));
            return properties;
        }
    }

    /** A lightly loaded Linux machine without swap space, on which only the guest runs. */
    @SuppressWarnings("deprecation") // libraries still call the older names
    public static final class Machine extends PlatformBean implements UnixOperatingSystemMXBean {
        private static final long MEMORY_BYTES = 16L << 30;
        private static final long OPEN_FILES = 64;
        private static final long MAX_OPEN_FILES = 1 << 20;

        Machine() {
            super(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME);
        }

        @Override
        public String getName() {
            return property("os.name");
        }

        @Override
        public String getArch() {
            return property("os.arch");
        }

        @Override
        public String getVersion() {
            return property("os.version");
        }

        @Override
        public int getAvailableProcessors() {
            return ProcessCalls.availableProcessors(Runtime.getRuntime());
        }

        @Override
        public double getSystemLoadAverage() {
            return GuestProcess.BUSY_FRACTION;
        }

        @Override
        public double getCpuLoad() {
            return getProcessCpuLoad();
        }

        @Override
        public double getSystemCpuLoad() {
            return getCpuLoad();
        }

        @Override
        public double getProcessCpuLoad() {
            return GuestProcess.BUSY_FRACTION / getAvailableProcessors();
        }

        @Override
        public long getProcessCpuTime() {
            return GuestProcess.current().cpuNanos();
        }

        @Override
        public long getCommittedVirtualMemorySize() {
            return MemoryBeans.heap().getCommitted() + MemoryBeans.nonHeap().getCommitted();
        }

        @Override
        public long getTotalMemorySize() {
            return Math.max(MEMORY_BYTES, 2 * MemoryBeans.heap().getMax());
        }

        @Override
        public long getFreeMemorySize() {
            return getTotalMemorySize() - getCommittedVirtualMemorySize();
        }

        @Override
        public long getTotalPhysicalMemorySize() {
            return getTotalMemorySize();
        }

        @Override
        public long getFreePhysicalMemorySize() {
            return getFreeMemorySize();
        }

        @Override
        public long getTotalSwapSpaceSize() {
            return 0;
        }

        @Override
        public long getFreeSwapSpaceSize() {
            return 0;
        }

        @Override
        public long getOpenFileDescriptorCount() {
            return OPEN_FILES;
        }

        @Override
        public long getMaxFileDescriptorCount() {
            return MAX_OPEN_FILES;
        }
    }

    /** The number of classes is constant, because the true number depends on the other nodes and on earlier runs. */
    public static final class ClassLoading extends PlatformBean implements ClassLoadingMXBean {
        private static final int CLASSES = 5000;

        private boolean isVerbose;

        ClassLoading() {
            super(ManagementFactory.CLASS_LOADING_MXBEAN_NAME);
        }

        @Override
        public long getTotalLoadedClassCount() {
            return CLASSES;
        }

        @Override
        public int getLoadedClassCount() {
            return CLASSES;
        }

        @Override
        public long getUnloadedClassCount() {
            return 0;
        }

        @Override
        public boolean isVerbose() {
            return isVerbose;
        }

        @Override
        public void setVerbose(boolean isVerbose) {
            this.isVerbose = isVerbose;
        }
    }

    /** Compilers that take a tenth of the process's CPU time. */
    public static final class Compilation extends PlatformBean implements CompilationMXBean {
        Compilation() {
            super(ManagementFactory.COMPILATION_MXBEAN_NAME);
        }

        @Override
        public String getName() {
            return "HotSpot 64-Bit Tiered Compilers";
        }

        @Override
        public boolean isCompilationTimeMonitoringSupported() {
            return true;
        }

        @Override
        public long getTotalCompilationTime() {
            return TimeUnit.NANOSECONDS.toMillis(GuestProcess.current().cpuNanos()) / 10;
        }
    }

    /** The root logger, whose level no configuration changes. */
    public static final class Loggers extends PlatformBean implements PlatformLoggingMXBean {
        Loggers() {
            super("java.util.logging:type=Logging");
        }

        @Override
        public List<String> getLoggerNames() {
            return List.of("");
        }

        @Override
        public String getLoggerLevel(String name) {
            return name.isEmpty() ? "INFO" : "";
        }

        @Override
        public void setLoggerLevel(String name, @Nullable String level) {}

        @Override
        public String getParentLoggerName(String name) {
            return "";
        }
    }
}
