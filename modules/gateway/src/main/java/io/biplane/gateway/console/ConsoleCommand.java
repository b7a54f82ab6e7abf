package io.biplane.gateway.console;

/** What one word behind a backslash does. */
public interface ConsoleCommand {
    /** The word. */
    String name();

    /**
     * Carries it out, within a step of the simulation.
     *
     * @param rest of the line behind the word
     */
    void perform(String rest, Answer answer);

    /** Takes what there is to say, now or later in virtual time. */
    @FunctionalInterface
    interface Answer {
        void say(String text, boolean isError);

        default void last(String text) {
            say(text, false);
        }

        default void error(String text) {
            say(text, true);
        }
    }
}
