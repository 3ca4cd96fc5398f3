package io.barnabas.tools.reassign;

import java.util.List;

/**
 * What {@code --verify} has found.
 *
 * @param lines the state of each move, in the words of Apache's command
 * @param isMoving whether any move is still in progress
 * @param hasMissed whether a replica is neither where the plan says, nor on its way there
 */
record MoveStates(List<String> lines, boolean isMoving, boolean hasMissed) {}
