@param String topic
<p><a href="/actions?topic=${topic}">Produce a message, or change, empty or delete this topic</a></p>
