package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.F_NEW;
import static org.objectweb.asm.Opcodes.IFEQ;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INSTANCEOF;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.NOP;

import dev.lockstep.threads.jdk.Log4j2Loggers;
import dev.lockstep.threads.jdk.Slf4jBinding;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Gives a library the objects of its logging framework where it needs their classes, and diverts the lines that they receive. */
final class LoggerRewriter {
    private static final String LOGGER = "org/slf4j/Logger";
    private static final String FACTORY = "org/slf4j/ILoggerFactory";
    private static final String LOG4J = "org/apache/logging/log4j/";
    private static final String LEVEL = "L" + LOG4J + "Level;";
    private static final String MESSAGE_AND_EXCEPTION = "L" + LOG4J + "message/Message;Ljava/lang/Throwable;)V";
    private static final String LOCATION_AWARE =
            "(Lorg/slf4j/Marker;Ljava/lang/String;ILjava/lang/String;[Ljava/lang/Object;Ljava/lang/Throwable;)V";

    private final ClassNode type;
    private final MethodNode method;
    private final InsnList code;
    private final ClassPath path;

    LoggerRewriter(ClassNode type, MethodNode method, ClassPath path) {
        this.type = type;
        this.method = method;
        this.path = path;
        code = method.instructions;
    }

    void rewrite() {
        if (!type.name.equals("org/slf4j/LoggerFactory")) {
            revealBinding();
        }
        if (type.name.contains("Logger") && (method.access & ACC_STATIC) == 0 && (type.access & ACC_INTERFACE) == 0) {
            if (path.isSubtype(type.name, LOGGER)) {
                divertSlf4j();
            } else if ((type.name.startsWith(LOG4J + "core/") || type.name.startsWith(LOG4J + "simple/"))
                    && path.isSubtype(type.name, LOG4J + "spi/AbstractLogger")) {
                divertLog4j();
            }
        }
    }

    private void revealBinding() {
        for (AbstractInsnNode instruction = code.getFirst(); instruction != null; instruction = instruction.getNext()) {
            if (instruction instanceof TypeInsnNode test && isTest(test) && isOfBinding(test.desc)) {
                code.insertBefore(test, Bytecode.call(Slf4jBinding.class, "real"));
            } else if (instruction instanceof MethodInsnNode call
                    && call.name.equals("getILoggerFactory")
                    && call.owner.equals("org/slf4j/LoggerFactory")
                    && !(call.getNext() instanceof TypeInsnNode test && isTest(test))) {
                code.insert(
                        call,
                        Bytecode.list(Bytecode.call(Slf4jBinding.class, "real"), new TypeInsnNode(CHECKCAST, FACTORY)));
            }
        }
    }

    private static boolean isTest(TypeInsnNode instruction) {
        return instruction.getOpcode() == CHECKCAST || instruction.getOpcode() == INSTANCEOF;
    }

    /** Tests the name first, so that the classes of other casts are not read. */
    private boolean isOfBinding(String name) {
        return name.contains("Logger")
                && !name.equals(LOGGER)
                && !name.equals(FACTORY)
                && !name.startsWith("org/slf4j/spi/")
                && !name.startsWith("org/slf4j/helpers/")
                && (path.isSubtype(name, LOGGER) || path.isSubtype(name, FACTORY));
    }

    private void divertSlf4j() {
        ClassNode api = path.outline(LOGGER);
        if (method.name.equals("log") && method.desc.equals(LOCATION_AWARE)) {
            InsnList call = load(0, 3, 4, 5, 6);
            call.add(Bytecode.call(Slf4jBinding.class, "log"));
            divert(Slf4jBinding.class, call);
        } else if (api != null && !method.name.equals("getName") && ClassPath.declares(api, method.name, method.desc)) {
            InsnList call = load(0);
            call.add(Bytecode.list(Bytecode.call(Slf4jBinding.class, "standIn"), new TypeInsnNode(CHECKCAST, LOGGER)));
            for (int i = 1; i <= Type.getArgumentTypes(method.desc).length; i++) {
                call.add(load(i));
            }
            call.add(new MethodInsnNode(INVOKEINTERFACE, LOGGER, method.name, method.desc));
            divert(Slf4jBinding.class, call);
        }
    }

    /** Every line of Log4j 2 passes {@code isEnabled}, and then {@code log} or {@code logMessage}. */
    private void divertLog4j() {
        List<Type> parameters = List.of(Type.getArgumentTypes(method.desc));
        int level = parameters.indexOf(Type.getType(LEVEL)) + 1;
        if (method.name.equals("isEnabled") && level == 1) {
            InsnList call = load(level);
            call.add(Bytecode.call(Log4j2Loggers.class, "isEnabled"));
            divert(Log4j2Loggers.class, call);
        } else if ((method.name.equals("log") || method.name.equals("logMessage"))
                && level > 0
                && method.desc.endsWith(MESSAGE_AND_EXCEPTION)) {
            InsnList call = load(0, level, parameters.size() - 1, parameters.size());
            call.add(Bytecode.call(Log4j2Loggers.class, "log"));
            divert(Log4j2Loggers.class, call);
        }
    }

    /** Loads parameters by position, where 0 is the receiver. No logging method has a parameter of two slots. */
    private InsnList load(int... positions) {
        Type[] parameters = Type.getArgumentTypes(method.desc);
        InsnList loads = new InsnList();
        for (int position : positions) {
            loads.add(new VarInsnNode(position == 0 ? ALOAD : parameters[position - 1].getOpcode(ILOAD), position));
        }
        return loads;
    }

    /** Makes the method return the result of other code if {@code isDiverted} of the given class accepts the receiver. */
    private void divert(Class<?> decider, InsnList instead) {
        List<Object> locals = new ArrayList<>(List.of(type.name));
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            locals.add(parameter.getSort() == Type.INT ? Opcodes.INTEGER : parameter.getInternalName());
        }
        LabelNode original = new LabelNode();
        InsnList start = load(0);
        start.add(Bytecode.list(Bytecode.call(decider, "isDiverted"), new JumpInsnNode(IFEQ, original)));
        start.add(instead);
        start.add(Bytecode.list(
                Bytecode.op(Type.getReturnType(method.desc).getOpcode(IRETURN)),
                original,
                new FrameNode(F_NEW, locals.size(), locals.toArray(), 0, new Object[0]),
                Bytecode.op(NOP)));
        code.insert(start);
    }
}
