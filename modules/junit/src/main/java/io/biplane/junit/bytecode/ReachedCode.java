package io.biplane.junit.bytecode;

import io.biplane.junit.bytecode.ClassCode.Reference;

import org.objectweb.asm.Opcodes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The code of a project that may run when some of its methods are called. */
final class ReachedCode {
    private static final String INITIALISER = "<clinit>()V";

    private final ProjectClasses project;
    /** Methods that are reached, each with the class that has its code. */
    private final Set<Call> reached = new HashSet<>();
    /** Classes of the project of which there are instances. */
    private final Set<String> made = new LinkedHashSet<>();
    /** Calls whose code depends on the instance. */
    private final Set<Call> virtual = new LinkedHashSet<>();

    private final ArrayDeque<Reference> open = new ArrayDeque<>();

    /** @param method name and descriptor */
    private record Call(String owner, String method) {}

    ReachedCode(ProjectClasses project) {
        this.project = project;
    }

    /** A method is called, as a class has or inherits it. */
    void call(String type, String method) {
        project.implementing(type, method).ifPresent(code -> {
            initialise(code.name());
            reach(code, method);
        });
    }

    /** There is an instance of a class. */
    void make(String type) {
        if (project.find(type).isPresent() && made.add(type)) {
            initialise(type);
            project.callbacks(type).forEach(method -> call(type, method));
            virtual.forEach(call -> dispatch(call, type));
        }
    }

    /** All that the methods refer to which are reached from those that were named. */
    List<Reference> references() {
        List<Reference> all = new ArrayList<>();
        while (!open.isEmpty()) {
            while (!open.isEmpty()) {
                all.add(open.element());
                follow(open.remove());
            }
            // An instance that is made out of sight is taken for one of the class that is named.
            virtual.stream()
                    .filter(call -> made.stream().noneMatch(type -> isA(type, call.owner())))
                    .forEach(call -> call(call.owner(), call.method()));
        }
        return all;
    }

    private void follow(Reference reference) {
        String owner = reference.owner();
        switch (reference.kind()) {
            case DIRECT -> call(owner, reference.method());
            case VIRTUAL -> callVirtual(new Call(owner, reference.method()));
            case NEW -> make(owner);
            case FIELD -> initialise(owner);
            case DROPPED_CALLBACK, THROW -> {} // followed where it is written
        }
    }

    private void callVirtual(Call call) {
        boolean isPrivate = project.find(call.owner())
                .map(code -> code.methods().get(call.method()))
                .filter(code -> code.is(Opcodes.ACC_PRIVATE))
                .isPresent();
        if (isPrivate) {
            call(call.owner(), call.method());
        } else if (project.find(call.owner()).isPresent() && virtual.add(call)) {
            made.forEach(type -> dispatch(call, type));
        }
    }

    private void dispatch(Call call, String type) {
        if (isA(type, call.owner())) {
            call(type, call.method());
        }
    }

    private boolean isA(String type, String other) {
        return project.ancestry(type).contains(other);
    }

    private void initialise(String type) {
        project.ancestry(type).stream()
                .flatMap(name -> project.find(name).stream())
                .filter(code -> code.methods().containsKey(INITIALISER))
                .forEach(code -> reach(code, INITIALISER));
    }

    private void reach(ClassCode code, String method) {
        if (reached.add(new Call(code.name(), method))) {
            open.addAll(code.methods().get(method).references());
        }
    }
}
