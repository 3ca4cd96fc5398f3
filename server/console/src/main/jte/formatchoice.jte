@import io.barnabas.common.search.FieldFormat
@param String label
@param String name
@param String chosen
<label>${label}
  <select name="${name}">
    @for(var format : FieldFormat.values())
      <%-- jte leaves out an attribute whose expression is empty, and the browser would send the title. --%>
      @if(format == FieldFormat.AUTOMATIC)
        <option value="">${format.title()}</option>
      @else
        <option value="${format.parameter()}" selected="${format.parameter().equals(chosen)}">${format.title()}</option>
      @endif
    @endfor
  </select>
</label>
