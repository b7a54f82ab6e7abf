package io.biplane.junit;

import io.biplane.jdbc.agent.Agent;
import io.biplane.jdbc.agent.Replacements;
import io.biplane.junit.bytecode.LostAssertions;
import io.biplane.junit.bytecode.RealTimeUse;
import io.biplane.junit.bytecode.TestCode;
import io.biplane.junit.instance.Extensions;
import io.biplane.junit.instance.Framework;
import io.biplane.junit.seeds.OrphanedSeeds;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Injected;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.opentest4j.AssertionFailedError;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What {@link io.biplane.junit.BiplaneTest} extends JUnit by. */
public final class BiplaneExtension
        implements TestTemplateInvocationContextProvider,
                ParameterResolver,
                TestExecutionExceptionHandler {
    private static final String KNOWN = "a @BiplaneTest may have parameters of the types ";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
            ExtensionContext context) {
        TestPlan plan = TestPlan.of(context);
        TestCode code = TestCode.read(
                context.getRequiredTestMethod(),
                plan.test().classes(),
                plan.scenario().ownClasses(),
                RealTimeAllowed.class);
        if (plan.test().isApplication()) {
            Agent.problem(plan.test().type(), FailureText.build()).ifPresent(problem -> {
                throw TestPlan.refused(plan.test(), problem);
            });
            RealTimeUse.refuseUncovered(
                    code, new Replacements(plan.test().type().getClassLoader()));
        } else {
            RealTimeUse.refuse(code);
        }
        TestCode whole = code.withWhatIsAllowed();
        LostAssertions.refuse(whole);
        Search search = new Search(plan, whole.lastTexts(Expect.class, "sometimes"));
        if (plan.test().isApplication()) {
            Extensions.removeTimeout(context);
        }
        Stream<TestTemplateInvocationContext> invocations = EveryCommit.isAskedFor(context)
                ? Stream.of(new EveryCommit(plan, search.claims(), context))
                : invocations(search, context);
        return invocations.onClose(Extensions.setAside(context));
    }

    private static Stream<TestTemplateInvocationContext> invocations(
            Search search, ExtensionContext context) {
        TestPlan plan = search.plan();
        if (plan.only().isPresent()) {
            warnOfKept(plan, context);
            SeedInvocation wanted = SeedInvocation.wanted(
                    plan,
                    plan.only().get(),
                    Optional.of(search).filter(own -> plan.range().isPinned()));
            return Stream.of(Stream.of(wanted), later(search::skippedVariants))
                    .flatMap(contexts -> contexts);
        }
        // The search comes first, so that a seed has the same number when it is found and when it
        // is kept. What it finds is known when it is over, and asked for
        // then.
        return Stream.of(
                        Stream.of(new SearchInvocation(search)),
                        search.kept().stream().map(seed -> SeedInvocation.kept(search, seed)),
                        later(search::found).map(found -> SeedInvocation.found(search, found)),
                        later(search::skippedVariants))
                .<TestTemplateInvocationContext>flatMap(contexts -> contexts)
                .onClose(search::refuseUntold);
    }

    /** Asked for when the invocations before it are over. */
    private static <T> Stream<T> later(Supplier<List<T>> known) {
        return StreamSupport.stream(() -> known.get().spliterator(), Spliterator.ORDERED, false);
    }

    /** A {@link Seed} that was left behind would silence them for good. */
    private static void warnOfKept(TestPlan plan, ExtensionContext context) {
        if (!plan.range().isPinned()) {
            return;
        }
        List<Long> others = plan.corpus().seeds().stream()
                .filter(seed -> seed != plan.only().orElseThrow().seed())
                .toList();
        if (!others.isEmpty()) {
            OrphanedSeeds.tell(
                    plan.test() + " has @Seed, so its saved seeds " + others
                            + " do not run; remove @Seed, or delete the seeds",
                    context);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (!Injected.isKnown(type) && type.getName().startsWith("io.biplane.")) {
            throw new ParameterResolutionException("a @BiplaneTest is given no " + type.getName()
                    + "; " + KNOWN + Injected.types());
        }
        // The application's own DataSource or ExecutorService, if the test asks for a bean.
        return Injected.isKnown(type)
                && (type.getName().startsWith("io.biplane.")
                        || Framework.of(context).stream()
                                .noneMatch(one -> one.resolves(parameter, context)));
    }

    /** Another extension may know a type that this one does not; when none does, JUnit says so. */
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
            throws Throwable {
        if (thrown instanceof ParameterResolutionException unknown
                && !String.valueOf(unknown.getMessage()).contains(KNOWN)) {
            throw new ParameterResolutionException(
                    unknown.getMessage() + "\n" + KNOWN + Injected.types(), unknown);
        }
        // A limit that suits a test which holds may end one that is made smaller.
        throw Arrays.stream(thrown.getSuppressed())
                .filter(found ->
                        thrown instanceof TimeoutException && found instanceof AssertionFailedError)
                .findFirst()
                .orElse(thrown);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return Injected.of(parameter.getParameter().getType());
    }
}
