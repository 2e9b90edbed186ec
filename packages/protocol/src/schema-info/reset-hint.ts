/** `pulsewire broker` appends this to the refusal of a schema. The client keeps it when it rewords the error. */
export const RESET_HINT = ". To reset the topic instead, run the command in the development broker's output";
